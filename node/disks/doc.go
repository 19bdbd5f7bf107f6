// Package disks gives processes the disks that they share in Summer (§6.3). A shared disk is a directory:
// on a local disk, or on one that all processes mount, such as an NFS share.
//
//	err := disks.Format(cluster, paths)       // once, for the whole cluster
//	d, err := disks.Open(disks.Config[B]{…})  // in each process
//	d.Write(disk, key, block, done)           // replaces this process's block of a key, durably
//	d.Read(disk, key, done)                   // gives the blocks of all processes
//	d.Forget(below)                           // this process no longer needs the keys below
//	d.Drop(below)                             // its blocks below go, although another process needs them
//	d.Share(sharing)                          // the processes or the disks have changed
//	d.Prepare(path)                           // makes a disk that an edit may add
//
// In the terms of the paper and of this repository:
//
//	Implements   process.Disks[B], process.Dropper and process.Sharer, by Open
//	Uses         the file system; three goroutines for each disk
//	Requests     Format; Count, Write, Read, Forget, Drop, Share, Prepare, Status, Close
//	Indications  done of each operation, by Config.Post; Config.Report, Config.Fenced
//
// Each process writes its blocks in a directory of its own. A disk has these files:
//
//	disk.json      whose disk it is, and which of how many
//	p2/lock        is locked by p2 while it runs
//	p2/17          p2's block of key 17
//	p2/017         on NFS, the mark of that block; 0fence is the mark of the fence
//	p2/floor       the key below which p2 needs no block
//	p2/fence       the key below which blocks of p2 may be missing
//	p2/probe       is there for a moment, while p2 tries whether the disk takes a write
//
// A block is written to a temporary file, which is fsynced and renamed. Then its directory is fsynced. So
// a reader sees the old block or the new one. A block has a checksum, its key and its owner. If these do
// not fit, the disk has failed, and the block is never taken for data.
//
// Requests that wait for a disk are carried out as a group. Its writes come first, and share the fsync of the
// directory. Its reads then share one listing of the owners. No process's directory stays open.
//
// Properties: those of process.Disks. Every error, of the file system or of what is stored, is a failure
// of the disk. It is reported once, and the operation is tried again every Config.Retry until it succeeds
// or is cancelled. A disk that is missing when a process starts is treated the same way. A disk that hangs
// blocks only its own goroutine, and fails after Config.Timeout without progress. After a failed write, the
// disk fails until it takes a probe of the same length.
//
// A disk whose disk.json is damaged counts as missing. The report has the line that belongs into the file.
//
// Assumptions: fsync is durable, and a rename is atomic, except as "Marks" says. NFS needs a server with
// stable storage, and should be mounted with vers=4.2,hard,lookupcache=none. On Linux, a disk fails if it is
// mounted with nocto, or without lookupcache=none. The caller bounds how many operations wait for a
// disk: some for each open instance, and one that looks for decisions. Linux opens the files without
// delegations, so no process waits for a machine that has died. Other clients, and NFS 4.0, need a server
// that gives none: on Linux, fs.leases-enable=0.
//
// A block is removed by its owner once all processes have forgotten its key. Requests do not wait for that.
// Drop removes it earlier, in three steps. Each is durable before the next begins:
//
//  1. The format in disk.json becomes 2. Builds that know no fences check that file after each operation,
//     so the disk fails for them, even in the middle of a read.
//  2. The fence of the owner rises above the block.
//  3. The block is removed.
//
// A read that finds no block of a process then reads its fence. Below the fence it never calls done.
//
// # Marks
//
// An NFS client replaces a file by two renames if any program has it open there. The first moves the old file
// away. The name is missing until the second, which never comes if the writer is killed. A reader must not
// conclude that the owner has never voted. So these rules hold for blocks and fences:
//
//  1. A writer on NFS makes an empty file, the mark, between the temporary file and its rename. The mark is
//     never renamed, and is removed only with its block.
//  2. A reader that misses a name looks for the mark. Without a mark, the file is absent. A reader on a local
//     path looks too, because that path may be exported.
//  3. With a mark, the reader reads the temporary file, and then the name again. If the name is still
//     missing, a whole temporary file counts. Each write passes through that file, so it is never older than
//     the last finished write. If neither is there, the disk fails.
//  4. A writer makes a missing last rename before it writes the temporary file again.
//
// A block that is written only once has a mark too. Marks rely on lookupcache=none. Otherwise Linux may cache
// the absence of a block and of its mark for too long, if some program opens them while they are made.
//
// A floor needs no mark, because a missing floor only keeps blocks. A new disk.json is prepared in the
// directory of a process, and readers take it from there while the disk has none.
//
// # Processes that change
//
// A read asks for the block of each process that the reader knows. It also lists the directories of the disk,
// so it finds the blocks of processes that the reader has never heard of. Earlier builds read only those of
// the founders. So the format becomes 3 before a block with a configuration is written. Once that is decided,
// no majority of the disks works for such a build.
//
// From the first change on, every removal takes the three steps, because a newcomer or a removed process may
// still read the key. The other processes remove the blocks and the floor of a retired process, once it has
// stopped. Its empty lock and its fence stay, in case it runs again. Files that the others may not remove
// stay too, and fail no disk.
//
// # Disks that change
//
// Prepare gives a new disk a random name, and the configuration gives that name a number. So a disk is known
// by its disk.json, and may be mounted where a lost one was. A retired disk is closed, and its files stay.
package disks
