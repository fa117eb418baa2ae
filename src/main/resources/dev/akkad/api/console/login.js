import { html, useState } from './preact.js';
import { hasLogin, logIn, loginEnding, logOut } from './api.js';
import { withFields } from './form.js';
import { visible } from './text.js';

/** @param {{onDone: () => void}} props */
export function Login({ onDone }) {
  const [failure, setFailure] = useState('');
  const submit = withFields(({ user, password }) => logIn(user, password).then(
    onDone,
    ({ message }) => setFailure(message),
  ));
  return html`<section class="login" aria-labelledby="login">
    <h2 id="login">Log in</h2>
    <p class="muted">${loginEnding() || 'This cluster has authentication enabled.'}</p>
    <form onSubmit=${submit}>
      <label>User <input name="user" autocomplete="username" required /></label>
      <label>Password <input name="password" type="password" autocomplete="current-password" required /></label>
      <button class="primary">Log in</button>
    </form>
    <p class="failing" role="alert">${failure}</p>
  </section>`;
}

/** @param {{user?: string}} props */
export function Account({ user }) {
  // Loading the page anew leaves nothing of this user in its memory.
  const leave = () => logOut().then(() => location.replace(location.pathname));
  return user && html`<span class="account">
    <strong title="User">${visible(user)}</strong>
    ${hasLogin() && html`<button onClick=${leave}>Log out</button>`}
  </span>`;
}
