// Prints how many keys the Node client etcd3 gets for the prefix /l/. Usage: long_list.js HOST:PORT
'use strict';

const { Etcd3 } = require('etcd3');

/** @param {string} endpoint */
async function main(endpoint) {
  const client = new Etcd3({ hosts: endpoint, grpcOptions: { 'grpc.max_receive_message_length': -1 } });
  try {
    console.log((await client.getAll().prefix('/l/').exec()).kvs.length);
  } finally {
    client.close();
  }
}

main(process.argv[2]);
