// Package caption shows the texts of a trace to people. Package sim/tell exports most of it.
//
//	Pretty     a text without raw bytes
//	Of         its label, in parts
//	Messages   a name for each message of its batch
//	Like, Says, Stored and Meaning follow the looks of the seasons
package caption
