// Package restore is the option -restore of the example programs.
//
// The option prepares the directory of one founder of a new cluster, and the program then ends. So the option
// cannot stay in the command line of a service, where it would put an old backup into a replaced disk.
package restore
