// How kube-apiserver stores objects: built-in kinds as protobuf, custom resources as JSON, either perhaps encrypted.
import { decodeMessage, scalar } from './protobuf.js';
import { shown, size, utf8 } from './text.js';

/** @typedef {import('./protobuf.js').Schema} Schema */
/** @typedef {import('./protobuf.js').Type} Type */
/** @typedef {import('./protobuf.js').Message} Message */

export const MAGIC = 'k8s\0';

/**
 * Kubernetes writes unset strings as empty ones; they are left out, as in its JSON.
 * @type {(schema: Schema) => (raw: string, isCut: boolean) => Message}
 */
const message = (schema) => (raw, isCut) =>
  Object.fromEntries(Object.entries(decodeMessage(raw, schema, isCut)).filter(([, value]) => value !== ''));

/** @type {Type} */
function time(raw, isCut) {
  const { seconds, nanos } = decodeMessage(raw, { 1: ['seconds'], 2: ['nanos'] }, isCut);
  const fraction = nanos ? `.${String(nanos / 1000n).padStart(6, '0')}` : '';
  return seconds === undefined ? '' : new Date(Number(seconds) * 1000).toISOString().replace('.000', fraction);
}

/** @type {Type} */
const quantity = (raw, isCut) => decodeMessage(raw, { 1: ['text'] }, isCut).text;

const OWNER = message({
  1: ['kind'],
  3: ['name'],
  4: ['uid'],
  5: ['apiVersion'],
  6: ['controller', Boolean],
  7: ['blockOwnerDeletion', Boolean],
});

const MANAGED_FIELDS = message({
  1: ['manager'],
  2: ['operation'],
  3: ['apiVersion'],
  4: ['time', time],
  6: ['fieldsType'],
  7: ['fieldsV1', (raw) => `(${size(raw.length)}, see Protobuf)`],
  8: ['subresource'],
});

const METADATA = message({
  1: ['name'],
  2: ['generateName'],
  3: ['namespace'],
  4: ['selfLink'],
  5: ['uid'],
  6: ['resourceVersion'],
  7: ['generation', (raw) => scalar(raw) || ''],
  8: ['creationTimestamp', time],
  9: ['deletionTimestamp', time],
  10: ['deletionGracePeriodSeconds'],
  11: ['labels', scalar, 'map'],
  12: ['annotations', scalar, 'map'],
  13: ['ownerReferences', OWNER, 'list'],
  14: ['finalizers', scalar, 'list'],
  17: ['managedFields', MANAGED_FIELDS, 'list'],
});

const CONTAINER = message({
  1: ['name'],
  2: ['image'],
  3: ['command', scalar, 'list'],
  4: ['args', scalar, 'list'],
  6: ['ports', message({ 1: ['name'], 2: ['hostPort'], 3: ['containerPort'], 4: ['protocol'] }), 'list'],
  7: ['env', message({ 1: ['name'], 2: ['value'] }), 'list'],
  8: ['resources', message({ 1: ['limits', quantity, 'map'], 2: ['requests', quantity, 'map'] })],
  13: ['terminationMessagePath'],
  14: ['imagePullPolicy'],
  20: ['terminationMessagePolicy'],
});

/** @type {(spec?: Schema, status?: Schema) => Schema} */
const specAndStatus = (spec = {}, status = {}) => ({ 2: ['spec', message(spec)], 3: ['status', message(status)] });

/** @param {Schema} body */
const object = (body) => message({ 1: ['metadata', METADATA], ...body });

const POD = specAndStatus({
  2: ['containers', CONTAINER, 'list'],
  3: ['restartPolicy'],
  4: ['terminationGracePeriodSeconds'],
  6: ['dnsPolicy'],
  7: ['nodeSelector', scalar, 'map'],
  10: ['nodeName'],
  19: ['schedulerName'],
}, { 1: ['phase'], 9: ['qosClass'] });

const REPLICATED = specAndStatus({
  1: ['replicas'],
  2: ['selector', message({ 1: ['matchLabels', scalar, 'map'] })],
  3: ['template', object(POD)],
});

/** The main fields of the commonest kinds, beside their metadata. @type {Record<string, Schema>} */
const KINDS = {
  'v1 ConfigMap': { 2: ['data', scalar, 'map'], 4: ['immutable', Boolean] },
  'v1 Namespace': specAndStatus({ 1: ['finalizers', scalar, 'list'] }, { 1: ['phase'] }),
  'v1 Node': specAndStatus(),
  'v1 Pod': POD,
  'v1 Secret': { 2: ['data', scalar, 'map'], 3: ['type'] },
  'v1 Service': specAndStatus({ 2: ['selector', scalar, 'map'], 3: ['clusterIP'], 4: ['type'] }),
  'apps/v1 Deployment': REPLICATED,
  'apps/v1 ReplicaSet': REPLICATED,
  'apps/v1 StatefulSet': REPLICATED,
  'coordination.k8s.io/v1 Lease': specAndStatus({
    1: ['holderIdentity'],
    2: ['leaseDurationSeconds'],
    3: ['acquireTime', time],
    4: ['renewTime', time],
    5: ['leaseTransitions'],
  }),
};

const ENVELOPE = message({ 1: ['type', message({ 1: ['apiVersion'], 2: ['kind'] })], 2: ['raw', String] });

/**
 * Throws unless the bytes are an object in protobuf.
 * @param {string} binary
 * @param {boolean} isCut whether its end is missing
 * @returns {Message}
 */
export function decodeObject(binary, isCut) {
  if (!binary.startsWith(MAGIC)) throw new Error('no Kubernetes protobuf');
  const { type: { apiVersion, kind }, raw = '' } = ENVELOPE(binary.slice(MAGIC.length), isCut);
  return { apiVersion, kind, ...object(KINDS[`${apiVersion} ${kind}`] ?? {})(raw, isCut) };
}

/**
 * The object in either encoding; null for any other value.
 * @param {string} binary
 * @param {boolean} isCut
 * @returns {Message | null}
 */
export function objectOf(binary, isCut) {
  try {
    const found = binary.startsWith(MAGIC) ? decodeObject(binary, isCut) : JSON.parse(utf8(binary) ?? '');
    return found.apiVersion && found.kind && found.metadata ? found : null;
  } catch {
    return null;
  }
}

/** The header of a value that is encrypted at rest; null for any other. @param {string} binary */
export function encryptionOf(binary) {
  const header = binary.match(/^k8s:enc:(\w+):(v\d+):([^:]{1,256}):/);
  return header && { provider: `${header[1]} ${header[2]}`, name: shown(header[3]) };
}
