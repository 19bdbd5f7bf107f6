package disks

// Fails is process.Diagnoser.
func (d *Disks[B]) Fails(disk int) bool {
	return disk < len(d.volumes) && d.volumes[disk].status().Err != nil
}
