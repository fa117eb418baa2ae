/** etcd's API as clients use it: etcdctl, jetcd, curl, kube-apiserver's requests, Python and Node. */
@NullMarked
package dev.akkad.it.api;

import org.jspecify.annotations.NullMarked;
