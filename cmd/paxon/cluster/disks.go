package cluster

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"paxon/node/disks"
	"paxon/process"
	"paxon/seasons"
)

// clusterName is that of all clusters that Local runs, except the restored ones.
const clusterName = "local"

// localDisks is how many directories stand for the shared disks of a variant that has them.
const localDisks = 3

// shareDisks prepares the shared disks of a variant that has them, unless an earlier run has done so.
func shareDisks(dir, cluster string, variant seasons.Variant) ([]string, error) {
	if !variant.Disks {
		return nil, nil
	}
	paths := make([]string, localDisks)
	for i := range paths {
		paths[i] = filepath.Join(dir, fmt.Sprintf("disk%d", i+1))
	}
	err := disks.Format(cluster, paths)
	if _, again := errors.AsType[*disks.FormattedError](err); again {
		return paths, nil
	}
	return paths, err
}

// LinkDisks lets a shared disk fail for one process. Each process reaches the disks by symbolic links of its
// own, and heeds their permissions. The result lists these links, and is nil without shared disks. Call
// LinkDisks after AddSpares, and before Route or Place.
func (l *Local) LinkDisks() (links func(process.ID) []string, err error) {
	l.linked = map[int][]string{}
	for _, disk := range l.disks {
		links = func(id process.ID) []string { return l.linked[int(id)] }
		for id := 1; id <= len(l.links); id++ {
			link := l.path(id, "."+filepath.Base(disk))
			l.linked[id] = append(l.linked[id], link)
			err = errors.Join(err, os.Symlink(filepath.Base(disk), link))
		}
	}
	return links, err
}
