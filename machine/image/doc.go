// Package image keeps the snapshots, or images, of a state machine in files, and copies them between
// processes.
//
// An image is the state of a machine before an instance, its Next. It has a head, which is held in memory,
// and a body, which is a stream of any length. A backup is an image on any stream.
//
//	Implements   state.Files
//	Uses         a file system with fsync and atomic rename; a connection for each transfer
//	Requests     Open, Newest, WriteImage, ReadImage, Prune, Head, SetHead, Serve, Fetch, Close;
//	             Damaged and Replaced for images that fail a check;
//	             All, Prove, FetchProven, Abandon among processes that lie; Write and Read for backups
//
// Properties:
//
//	IM1 Atomic    a crash leaves all of a change or nothing; a change is durable when its call returns
//	IM2 Checked   no byte reaches a reader or a peer before its checksum is verified; a body ends with
//	              io.EOF only at the verified end
//	IM3 Resumed   a Fetch goes on behind the last whole block of the Fetch before it, if both have the same
//	              base and the same Store
//	IM4 Bounded   a writer, reader or transfer holds one block, besides the head
//	IM5 Proven    FetchProven stores no image but that of its proof, and receives at most one block more
//
// Assumptions: one Store at a time uses a directory. The checksums detect accidents. Only a proof detects
// forgery.
//
// # Files
//
//	<Next>-<serial>.image   an image; among those of one Next the highest serial counts
//	head                    the head of a Durable machine, as an image without a body
//	*.tmp                   a file that is being written; Open removes it
//
// Open checks the first and the last block of each image, so a start takes no longer for a larger one.
// ReadImage and Serve find damage between these. A damaged image is not used any more. Its file stays until a
// state of the same or a later instance is durable.
//
// The log shares the disk, and its fsyncs must not wait for an image. So a file is written back after each
// block. On Linux a large file is freed in steps, after its name is removed.
//
// # Format 1
//
//	image      preamble, full blocks, one block that is not full
//	preamble   "PAXONIMG", format (4), sum (8)
//	block      length (4), up to 1 MiB of content, sum (8)
//	content    Next (8), length of the cluster's name (4), length of the head (4), name, head, body
//
// Integers are big-endian. A sum is the XXH3-64 of the other bytes of its preamble or block. Its seed is the
// sum before it, or 0. So the last sum covers the whole image, and is the Sum of its Base. Later formats
// keep the preamble, whose sum tells them from damage.
//
// # Messages
//
//	FETCH   to the server     'F', Next (8), Size (8), Sum (8), offset of a block (8)
//	CHUNK   to the fetcher    'C', a block; one for each block from the offset on
//	GONE    to the fetcher    'G': the server does not have the image, or has found it damaged
//
// An image is durable before its first CHUNK leaves. The connection's flow control limits the CHUNKs in
// flight.
package image
