// Package meter tells a program that hangs from one that the machine holds up.
//
// A program's own time passes while it runs on a processor, and while all its threads sleep. It stands still
// while the program waits for a processor or a disk, and while the observer is paused. So it is never more
// than the time of the wall clock. Only Linux tells what a process does. Elsewhere, only pauses do not count.
package meter
