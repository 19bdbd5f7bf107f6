// Package operator uses the operator's API of an example, for its tests. It has fewer dependencies than
// package trio, so the module of the example etcd imports it too.
package operator
