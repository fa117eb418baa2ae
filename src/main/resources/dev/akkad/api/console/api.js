// Requests to the member or the playground that has served this page.

/** @typedef {Record<string, string | number | undefined>} Query */

// In the tab's storage and not in a cookie, so that no other site or port can make the browser send it.
const TOKEN = 'token';
const UNAUTHORIZED = 401;
const UNAVAILABLE = 503;
const LOGOUT_MILLIS_MAX = 5000;

let knownCluster = '';
let whyLoginEnded = '';

export class Refusal extends Error {
  /** @param {{status: number, error: string, startup?: any}} answer */
  constructor({ status, error, startup }) {
    super(error);
    this.status = status;
    this.startup = startup;
  }
}

/** Whether the same request may succeed later. Without a status, nobody has answered. @param {{status?: number}} error */
export const isPassing = ({ status }) => !status || status === UNAVAILABLE;

/**
 * Loads the page anew if another cluster answers than before, so that nothing of the old one can stay on screen.
 * @param {string | null} cluster its name grows once, when the members have agreed on the id of their history
 */
export function recognize(cluster) {
  if (cluster === null) return;
  if (!cluster.startsWith(knownCluster)) {
    location.reload();
    throw new Refusal({ status: UNAVAILABLE, error: 'Another cluster answers now.' });
  }
  knownCluster = cluster;
}

/** @param {ConstructorParameters<typeof Refusal>[0]} answer @param {string | null} token that the request has sent */
function refusalOf(answer, token) {
  if (answer.status === UNAUTHORIZED && token && token === sessionStorage.getItem(TOKEN)) {
    sessionStorage.removeItem(TOKEN);
    whyLoginEnded = answer.error;
  }
  return new Refusal(answer);
}

/**
 * @param {string} path
 * @param {Query} [parameters]
 * @param {AbortSignal} [signal]
 * @param {object} [body] makes it a POST
 */
async function send(path, parameters = {}, signal, body) {
  const token = sessionStorage.getItem(TOKEN);
  const given = Object.entries(parameters).flatMap(([name, value]) => (value ? [[name, String(value)]] : []));
  const headers = { ...(token && { Authorization: token }), ...(body && { 'Content-Type': 'application/json' }) };
  const response = await fetch(`api/${path}?${new URLSearchParams(given)}`, {
    signal,
    headers,
    method: body ? 'POST' : 'GET',
    body: body && JSON.stringify(body),
  }).catch(() => {
    throw new Error(`${location.host} does not answer.`);
  });
  recognize(response.headers.get('Akkad-Cluster'));
  if (response.ok) return response;
  const { error, startup } = await response.json().catch(() => ({ error: response.statusText }));
  throw refusalOf({ status: response.status, error, startup }, token);
}

/** @type {(path: string, parameters?: Query, signal?: AbortSignal) => Promise<any>} */
export const ask = async (path, parameters, signal) => (await send(path, parameters, signal)).json();

/** @type {(path: string, body: object) => Promise<any>} */
export const post = async (path, body) => (await send(path, {}, undefined, body)).json();

/** @type {(path: string, parameters: Query) => Promise<Blob>} */
export const download = async (path, parameters) => (await send(path, parameters)).blob();

/** False for a user whom a client certificate names. */
export const hasLogin = () => sessionStorage.getItem(TOKEN) !== null;

/** Empty unless the member has ended this tab's last login. */
export const loginEnding = () => whyLoginEnded;

/** @param {string} name @param {string} password */
export async function logIn(name, password) {
  const { token } = await post('login', { name, password });
  sessionStorage.setItem(TOKEN, token);
}

/** If the member does not answer, its copy of the login expires unused. */
export async function logOut() {
  await Promise.allSettled([send('logout', {}, AbortSignal.timeout(LOGOUT_MILLIS_MAX), {})]);
  sessionStorage.removeItem(TOKEN);
}

/**
 * The lines of a stream, parsed.
 * @param {string} path
 * @param {Query} parameters
 * @param {AbortSignal} signal
 */
export async function* lines(path, parameters, signal) {
  const token = sessionStorage.getItem(TOKEN);
  const { body } = await send(path, parameters, signal);
  if (!body) return;
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const texts = (rest + piece.value).split('\n');
    rest = texts.pop() ?? '';
    for (const line of texts.map((text) => JSON.parse(text))) {
      if (line.error) throw refusalOf(line, token);
      yield line;
    }
  }
}
