package raft

import (
	"paxon/process"
	"paxon/seasons"
)

func init() {
	seasons.Show([]process.Wording{
		{Names: "APPEND", Label: "{name} {in}: {entry}"},
		{Names: "APPEND ackAPPEND nackAPPEND", Label: "{name} {in}"},
		{Names: "REQUESTVOTE ackREQUESTVOTE nackREQUESTVOTE", Label: "{name} {in}"},
		{Names: "APPEND", Has: ",[t", Instance: "prev=L+1"},
		{Names: "APPEND", Instance: "commit=L"},
		{Names: "ackAPPEND", Instance: ",L"},
		{Names: "nackAPPEND", Instance: ",L+1"},
		{Names: "state", Has: ",voted=", Stored: "its term and its vote"},
		{Names: "stores", Redundant: true},
		{Names: "elected", Has: ",last=", Says: "wins the election of {in}"},
		{Names: "commits", Has: "/t", Says: "raises its commit index", Instance: ",L"},
		{
			Names:   "REQUESTVOTE",
			Meaning: "The candidate asks for a vote in its term, and names the last entry of its log.",
		},
		{
			Names:   "ackREQUESTVOTE",
			Meaning: "The sender votes for the candidate, and for no other in this term.",
		},
		{
			Names:   "nackREQUESTVOTE",
			Meaning: "The sender has voted for another, or has a higher term or a later log.",
		},
		{Names: "APPEND", Meaning: "The leader sends an entry or none, and names its commit index."},
		{Names: "ackAPPEND", Meaning: "The sender's log is the leader's up to this index, and is durable."},
		{Names: "nackAPPEND", Meaning: "The sender has a higher term, or lacks the entry before this one."},
	})
}
