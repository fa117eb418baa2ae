"""Prints the number of keys under /l/, or the length of a snapshot. Usage: long_read.py list|gateway|snapshot HOST:PORT"""

import io
import sys

import etcd3
import etcd3gw


def main(kind: str, endpoint: str) -> None:
    host, port = endpoint.split(':')
    if kind != 'gateway':
        client = etcd3.client(host, int(port), grpc_options=[('grpc.max_receive_message_length', -1)])
    else:
        client = etcd3gw.Etcd3Client(host, int(port), api_path='/v3/')
    if kind == 'snapshot':
        file = io.BytesIO()
        client.snapshot(file)
        print(file.tell())
    else:
        print(len(list(client.get_prefix('/l/'))))


if __name__ == '__main__':
    main(*sys.argv[1:])
