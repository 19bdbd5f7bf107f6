package seasons

type Variant struct {
	Name                                           string
	Liars                                          func(int) int
	Roles                                          *int
	Properties                                     []string
	Disks, Memory, Rows, Preordered, MajorityLeads bool
	Recovers                                       bool
}
