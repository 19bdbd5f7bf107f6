package cluster

import "paxon/process"

// join is how a spare asks the cluster for its number.
type join struct {
	name, address string
	via           []string
}

// Join makes a spare that has never started ask some members for its number, instead of waiting for an edit.
// It has a name, and the others dial it at an address.
func (l *Local) Join(id process.ID, name, address string, members []process.ID) error {
	j := join{name: name, address: address}
	for _, p := range members {
		j.via = append(j.via, "http://"+l.api[p-1])
	}
	l.joins[int(id)] = j
	return l.configure(int(id), l.dials[int(id)])
}

// readdress is the step of Route for the address that a process announces, if it has joined.
func (l *Local) readdress(id int, address func(_, _ process.ID, _ string) (string, error)) (err error) {
	if j, joins := l.joins[id]; joins {
		j.address, err = address(process.ID(id), process.ID(id), l.links[id-1])
		l.joins[id] = j
	}
	return err
}
