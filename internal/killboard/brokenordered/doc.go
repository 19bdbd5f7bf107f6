// Package brokenordered has engines that are broken on purpose. Package orderedtest must find each of them.
package brokenordered
