// Package pack reads and writes the few forms of MessagePack that frames and configurations use.
package pack
