// Package program is the command line of the server. A program with seasons of its own is one line:
//
//	func main() { program.Main(mine.Season()) }
package program
