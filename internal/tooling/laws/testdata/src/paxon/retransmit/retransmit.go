package retransmit

func New()       {}
func NewTicket() {}
