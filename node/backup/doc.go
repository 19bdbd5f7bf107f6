// Package backup is the format of backups: the history of a broadcast cluster, or the items of a store. The
// file docs/backup.md is the manual.
//
//	Uses       machine/image, for blocks, checksums and the end mark
//	Requests   Write, Read, Peek, Verify; Header.Admit, Origin
//
// Properties:
//
//	BK1 Checked   a reader gets no byte before its checksum is verified. Its records end without an error
//	              only at the verified end of the input
//	BK2 Bounded   a writer or reader holds one block and one record
//	BK3 Apart     a restored cluster has the ID of its backup in its name
//
// Processes and shared disks compare the cluster's name. So by BK3 a restored process talks neither to the
// old cluster, nor to a process of another backup. Package node refuses to found a cluster of such a name on
// an empty directory. A process that joins later needs only the name.
//
// Assumption: the checksums detect accidents, not forgery.
//
// # Formats 1 to 3
//
// A backup is an image. Its head is the Header as JSON. Its body is records, each after its length as a
// uvarint:
//
//	broadcast   the batch of each instance from First to Next − 1: frames of package tob, perhaps none
//	store       an item: version (uvarint), length of the key (uvarint), key, value of package kv
//
// Format 2 adds Header.Restores, without which a restore would renumber the messages. In format 3, each
// restore has a gap of its own.
package backup
