import { useSignal } from '@preact/signals';
import type { FleetPage, Offer, ReleasePage } from '../protocol.ts';
import { commandText } from '../userAction.ts';
import { ActionDialog, filled } from './dialogs.tsx';
import { hello, here, isLive } from './state.ts';

/** Two actions stay in view on small screens; the others are folded. */
export function Actions({
  page,
  compare,
}: {
  page: ReleasePage | FleetPage;
  compare?: (() => void) | undefined;
}) {
  const asked = useSignal<Offer | undefined>(undefined);
  const [first, second, ...more] = page.offers;
  const hasTwo = compare === undefined && second !== undefined;
  const folded = [...(second === undefined || hasTwo ? [] : [second]), ...more];
  const button = (offer: Offer) => (
    <Action key={offer.label} offer={offer} page={page} ask={() => (asked.value = offer)} />
  );
  return (
    <div class="actions" role="group" aria-label="Actions" id="actions" tabIndex={-1}>
      {compare !== undefined && (
        <button type="button" onClick={compare}>
          What changed
        </button>
      )}
      {first !== undefined && button(first)}
      {hasTwo && button(second)}
      {folded.length > 0 && (
        <details>
          <summary>More</summary>
          <div>{folded.map(button)}</div>
        </details>
      )}
      {asked.value !== undefined && (
        <ActionDialog offer={asked.value} close={() => (asked.value = undefined)} />
      )}
    </div>
  );
}

/** Without the right, the button says which one is missing, and the command can be copied for somebody who has it. */
function Action({ offer, page, ask }: { offer: Offer; page: ReleasePage | FleetPage; ask: () => void }) {
  const hint =
    hello.value?.isReadOnly === true ? 'Started with --read-only' : page.lacks && `Needs: ${page.lacks}`;
  const isOff = hint !== undefined || !isLive.value;
  return (
    <>
      <button type="button" aria-disabled={isOff} onClick={() => isOff || ask()}>
        {offer.label}
        {offer.asks !== undefined && '…'}
        {hint !== undefined && <small>{hint}</small>}
      </button>
      {page.lacks !== undefined && (
        <button
          type="button"
          class="plain"
          aria-label={`Copy the command: ${offer.label}`}
          onClick={() => void navigator.clipboard.writeText(here(commandText(filled(offer))))}
        >
          Copy the command
        </button>
      )}
    </>
  );
}
