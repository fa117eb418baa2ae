// Prints the number of keys under /l/, or the length of a snapshot. Usage: long_read.js list|snapshot HOST:PORT
'use strict';

const { Etcd3 } = require('etcd3');

/** @param {Etcd3} client */
async function snapshotBytes(client) {
  let bytes = 0;
  for await (const response of await client.maintenance.snapshot()) {
    bytes += response.blob.length;
  }
  return bytes;
}

/**
 * @param {string} kind
 * @param {string} endpoint
 */
async function main(kind, endpoint) {
  const client = new Etcd3({ hosts: endpoint, grpcOptions: { 'grpc.max_receive_message_length': -1 } });
  try {
    console.log(kind === 'snapshot' ? await snapshotBytes(client) : (await client.getAll().prefix('/l/').exec()).kvs.length);
  } finally {
    client.close();
  }
}

main(process.argv[2], process.argv[3]);
