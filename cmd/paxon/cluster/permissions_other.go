//go:build !linux

package cluster

// heedPermissions cannot bind root here.
func heedPermissions() {}
