// Package hidden gives a public struct a field that all packages of this module can reach, and no others.
package hidden
