package tables

import "paxon/bench/links"

// Links are those of package links, with all links of a layout at once.
type Links struct{ *links.Links }

// NewLinks returns Links without any link.
func NewLinks() *Links { return &Links{links.New()} }

// among links processes that listen at some addresses. It returns, for each process, the addresses at
// which it reaches the others.
func (l *Links) among(places Places, listens []string) (peers [][]string, err error) {
	peers = make([][]string, len(places.Region))
	for from := range peers {
		for to, address := range listens {
			if from != to {
				if address, err = l.Add(from, to, address, places.Delay(from, to)); err != nil {
					return peers, err
				}
			}
			peers[from] = append(peers[from], address)
		}
	}
	return peers, nil
}
