package disks

import "os"

// BeforeUnlink makes the removal of each block on disk 0 call a function first, which may fail it.
func (d *Disks[B]) BeforeUnlink(call func() error) {
	d.volumes[0].unlink = func(root *os.Root, name string) error {
		if err := call(); err != nil {
			return err
		}
		return root.Remove(name)
	}
}
