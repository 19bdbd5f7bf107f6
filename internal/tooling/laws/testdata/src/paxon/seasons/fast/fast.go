package fast

type Offer struct{}
