import { html, useState } from './preact.js';
import { logIn } from './api.js';
import { visible } from './text.js';

export function Login({ onDone }) {
  const [failure, setFailure] = useState('');
  const submit = (event) => {
    event.preventDefault();
    const { user, password } = event.target.elements;
    logIn(user.value, password.value).then(onDone, ({ message }) => setFailure(message));
  };
  return html`<form class="login" onSubmit=${submit} aria-labelledby="login">
    <h2 id="login">Log in as a user of this cluster</h2>
    <label>Name <input name="user" autocomplete="username" required /></label>
    <label>Password <input name="password" type="password" autocomplete="current-password" required /></label>
    <button>Log in</button>
    <p class="failing" role="alert">${failure}</p>
  </form>`;
}

export const Account = ({ user }) => user && html`<span class="account">as ${visible(user)}</span>`;
