//go:build !unix

package dirs

import "io/fs"

// Owner knows no owner: this system has no ids of users.
func Owner(fs.FileInfo) (user int, known bool) { return 0, false }

func group(fs.FileInfo) int { return 0 }
