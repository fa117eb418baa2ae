"""Prints how many keys a client gets for the prefix /l/. Usage: long_list.py etcd3|etcd3gw HOST:PORT"""

import sys

import etcd3
import etcd3gw


def main(library: str, endpoint: str) -> None:
    host, port = endpoint.split(':')
    if library == 'etcd3':
        client = etcd3.client(host, int(port), grpc_options=[('grpc.max_receive_message_length', -1)])
    else:
        client = etcd3gw.Etcd3Client(host, int(port), api_path='/v3/')
    print(len(list(client.get_prefix('/l/'))))


if __name__ == '__main__':
    main(*sys.argv[1:])
