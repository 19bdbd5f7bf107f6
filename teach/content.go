package teach

// Content is all that a page offers beside compositions. It reaches the browser as JSON. Texts may have
// `code`, *emphasis*, and empty lines between paragraphs.
type Content struct {
	Stories []Story  `json:"stories,omitempty"`
	Groups  []Group  `json:"groups,omitempty"`  // Of the stories, in the order of the map.
	Lecture *Lecture `json:"lecture,omitempty"` // The main one.
	// Lectures are all that the page can present, with the main one.
	Lectures []Lecture `json:"lectures,omitempty"`
	Papers   []Paper   `json:"papers,omitempty"` // Those of the main one.
	Labs     []Lab     `json:"labs,omitempty"`
	Verdict  *Verdict  `json:"verdict,omitempty"` // The page opens on it.
	// Start is the fragment that the page opens if its URL has none, and if there is no verdict.
	Start string `json:"start,omitempty"`
	// Words is the vocabulary of the slides and papers: "paper", or empty for the textbook's.
	Words string `json:"words,omitempty"`
}

// Group is the stories on one subject.
type Group struct {
	Title  string `json:"title"` // As in Story.Group.
	Text   string `json:"text"`
	Region string `json:"region"` // Its part of the map, such as "A leader".
}

// Paper is a file beside the page, such as the slides.
type Paper struct {
	File  string `json:"file"`
	Title string `json:"title"`
	Text  string `json:"text"`
}

// Story leads through one or more runs.
type Story struct {
	Name    string `json:"name"` // For links: #story=NAME.
	Title   string `json:"title"`
	Summary string `json:"summary"`
	Group   string `json:"group"` // Its heading in the list of stories.
	// Minutes estimates how long a student needs for it, with the task.
	Minutes int `json:"minutes,omitempty"`
	// Earlier has, for each step number in the links of earlier releases, the number of that step now. It is
	// empty if they are the same.
	Earlier []int `json:"earlier,omitempty"`
	// Start is the fragment of its first run. If it is empty, the first order must open one.
	Start string `json:"start,omitempty"`
	Steps []Step `json:"steps,omitempty"`
	Task  Task   `json:"task"`
	// Standard says that its compositions are those of the zero Library. A program's own season may have the
	// name of one in the family, and does not take its place in such a story.
	Standard bool `json:"standard,omitempty"`
}

// Step is one thought of a story. Its text is shown with the run as its orders leave it.
type Step struct {
	Heading string `json:"heading,omitempty"`
	Text    string `json:"text"`
	Notes   string `json:"notes,omitempty"` // For the teacher.
	// Orders are those of Run.Order, and these:
	//
	//	open VARIANT LEVEL [PROCESSES [WINDOW]]   begins another run
	//	fork PATTERN                              begins a branch at the latest event that matches
	//	name TEXT                                 names the branch
	//	jump                                      makes the arrow keys take the step as a whole
	Orders  []string `json:"orders,omitempty"`
	Answers []Answer `json:"answers,omitempty"` // With answers, the text is a question.
	Marks   []string `json:"marks,omitempty"`   // Names of lanes, or patterns of events.
	Beside  bool     `json:"beside,omitempty"`  // The runs of the story so far are shown side by side.
}

// Answer is an answer to a question.
type Answer struct {
	Text  string `json:"text"`
	Right bool   `json:"right,omitempty"`
	Why   string `json:"why,omitempty"`
}

// Task ends a story. The learner gets the run of one step, unlocked.
type Task struct {
	Text string `json:"text"`
	From int    `json:"from"`           // The index of the step.
	Keep bool   `json:"keep,omitempty"` // The later interventions of the story stay planned.
	// Goals are conditions, as the order "expect" takes them. They must hold for the events after the step.
	// The goal "then PATTERN" asks for an event after those of the goals above it.
	Goals    []string `json:"goals,omitempty"`
	Solution []string `json:"solution,omitempty"` // Orders that reach them.
	Aims     []string `json:"aims,omitempty"`     // Each goal in words.
	Hints    []string `json:"hints,omitempty"`
	How      string   `json:"how,omitempty"` // The solution in words.
	// Needs is what ButtonsFor says of the solution. It stays on a page that has no solutions.
	Needs []string `json:"needs,omitempty"`
}

// Lecture is stories and slides in an order.
type Lecture struct {
	Name    string `json:"name,omitempty"` // For links: &lecture=NAME.
	Title   string `json:"title"`
	Summary string `json:"summary,omitempty"` // What students can do afterwards.
	Before  string `json:"before,omitempty"`  // What they need.
	After   string `json:"after,omitempty"`   // The homework.
	Parts   []Part `json:"parts"`
	PDF     string `json:"pdf,omitempty"` // The file of its slides.
	// Handout is the file of its handout, and Papers are all its files.
	Handout string  `json:"handout,omitempty"`
	Papers  []Paper `json:"papers,omitempty"`
}

// Part is a story in a lecture, or some slides without a run.
type Part struct {
	Story   string `json:"story"`
	Slides  string `json:"slides,omitempty"` // Their topic, in place of a story.
	Title   string `json:"title,omitempty"`  // Of those slides.
	Minutes int    `json:"minutes"`
	Notes   string `json:"notes,omitempty"`
	Page    int    `json:"page,omitempty"` // Its first one in the PDF of its lecture, from 1.
}

// Lab is a lab as the page lists it.
type Lab struct {
	Number int    `json:"number"`
	Title  string `json:"title"`
	Text   string `json:"text"`
	Link   string `json:"link,omitempty"` // A fragment to begin with.
	// Hours estimates how long a student needs, and Story names the story to see first.
	Hours int    `json:"hours,omitempty"`
	Story string `json:"story,omitempty"`
	// Task is shown above the run of Link. With Open, the page begins in this lab.
	Task string `json:"task,omitempty"`
	Open bool   `json:"open,omitempty"`
}

// Verdict is the judgement of a learner's part.
type Verdict struct {
	Title    string   `json:"title"`
	Passed   bool     `json:"passed,omitempty"`
	Text     string   `json:"text"`
	Output   string   `json:"output,omitempty"` // Of the compiler or a test, shown as it is.
	Question string   `json:"question,omitempty"`
	Hints    []string `json:"hints,omitempty"`
	// Link is the fragment of the run, at the event that differs. Sound is that of the sound part under
	// the same schedule, which becomes a second branch. Both may be empty.
	Link  string `json:"link,omitempty"`
	Sound string `json:"sound,omitempty"`
	// Tape has the answers of a program that no browser can run, as JSON. The run of Link repeats them.
	Tape string `json:"tape,omitempty"`
	// Events has a text for each event of that run, from 0: what the program has got and done.
	Events []string `json:"events,omitempty"`
}
