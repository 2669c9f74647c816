import { Close, Dialog } from './dialogs.tsx';
import { open } from './server.ts';

const STORED = 'convoy-keys';

/** What single keys do. None of them changes the cluster. */
const KEYS: Readonly<Record<string, readonly [does: string, act: () => void]>> = {
  '/': ['find', () => focusOn('#find')],
  j: ['next row', () => move(1)],
  k: ['row before', () => move(-1)],
  d: ['what changed', () => clickOn('What changed')],
  h: ['history', () => focusOn('#history')],
  l: ['logs', () => unfold('#objects details')],
  y: ['YAML', () => unfold('#yaml')],
  c: ['copy the command', () => clickOn('Copy')],
  a: ['actions', () => focusOn('#actions')],
};

function focusOn(selector: string): void {
  const element = document.querySelector<HTMLElement>(selector);
  element?.focus();
  element?.scrollIntoView({ block: 'nearest' });
}

function clickOn(text: string): void {
  [...document.querySelectorAll('button')].find((button) => button.textContent === text)?.click();
}

function unfold(selector: string): void {
  const details = document.querySelector<HTMLDetailsElement>(selector);
  if (details === null) return;
  details.open = true;
  details.querySelector('summary')?.focus();
}

/** Moves the focus between the rows of the page. */
function move(by: 1 | -1): void {
  const links = [...document.querySelectorAll<HTMLElement>('.name a, .object summary')];
  const at = links.findIndex((link) => link === document.activeElement);
  links[at < 0 ? 0 : Math.min(links.length - 1, Math.max(0, at + by))]?.focus();
}

/** @param help opens the list of keys */
export function listenToKeys(help: () => void): void {
  addEventListener('keydown', (event) => {
    const isInDialog = document.querySelector('dialog[open]') !== null;
    const isTyping = event.target instanceof HTMLInputElement;
    if (event.key === 'Escape' && !isInDialog) {
      if (isTyping) event.target.blur();
      else if (location.pathname !== '/') open('/');
      return;
    }
    const isOff = localStorage.getItem(STORED) === 'off';
    if (isInDialog || isTyping || event.ctrlKey || event.metaKey || event.altKey || isOff) return;
    if (event.key === '?') help();
    const known = Object.hasOwn(KEYS, event.key) ? KEYS[event.key] : undefined;
    if (known === undefined) return;
    event.preventDefault();
    known[1]();
  });
}

export function Help({ close }: { close: () => void }) {
  return (
    <Dialog title="Keys" close={close}>
      <ul class="keys">
        {Object.entries(KEYS).map(([key, [does]]) => (
          <li key={key}>
            <kbd>{key}</kbd> {does}
          </li>
        ))}
        <li>
          <kbd>Enter</kbd> open
        </li>
        <li>
          <kbd>Esc</kbd> back
        </li>
      </ul>
      <label>
        <input
          type="checkbox"
          checked={localStorage.getItem(STORED) !== 'off'}
          onChange={({ currentTarget }) => localStorage.setItem(STORED, currentTarget.checked ? 'on' : 'off')}
        />{' '}
        Single keys
      </label>
      <Close close={close} />
    </Dialog>
  );
}
