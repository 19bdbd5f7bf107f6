// The door Teach.

import { showLabs, showStories } from "./menus";
import { Button } from "./widgets";

export function Teach() {
  return (
    <div class="door">
      <div class="row">
        <Button onClick={showStories}>Lecture</Button>
        <Button onClick={showLabs}>Labs</Button>
      </div>
    </div>
  );
}
