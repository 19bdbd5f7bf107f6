// Package closing has only tests. They hold each public type with a method Close to one rule: the method
// takes a second call, and concurrent ones.
package closing
