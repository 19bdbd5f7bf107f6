// Package securetest makes the files of package secure for tests.
//
//	ca := securetest.New(t)
//	server := ca.Process("orders", 1) // For the links of p1, and for servers at 127.0.0.1.
//	client := ca.Client()
package securetest
