/*
 * A tiny UEFI guest (UEFI specification 2.10; the numbers are indexes into its tables of functions).
 * It counts its boots on each writable disk, in a UEFI variable and in the TPM, sends a frame on each NIC, and
 * then waits for the ACPI power button. Sector 1 of each disk holds the three counts as 32-bit numbers.
 */
typedef unsigned long word;
typedef word __attribute__((ms_abi)) (*function)();
typedef struct { unsigned a; unsigned short b, c; unsigned char d[8]; } guid;

/* a table of services begins with a header of three words */
#define BOOT(index) ((function *)system[12])[3 + (index)]
#define RUNTIME(index) ((function *)system[11])[3 + (index)]
enum { CREATE_EVENT = 7, SET_TIMER, WAIT_FOR_EVENT, HANDLE_PROTOCOL = 16, SET_WATCHDOG = 29, CONNECT, LOCATE_HANDLES = 36 };
enum { GET_VARIABLE = 6, SET_VARIABLE = 8, RESET_SYSTEM = 10 };

static word **interfaces(word *system, guid *protocol, word *count) {
  word **all;
  if (BOOT(LOCATE_HANDLES)(2L, protocol, 0L, count, &all)) *count = 0;
  for (word i = 0; i < *count; i++) BOOT(HANDLE_PROTOCOL)(all[i], protocol, &all[i]);
  return all;
}

/* the firmware has connected only the boot disk */
static void connect_all(word *system) {
  word count, *handles;
  BOOT(LOCATE_HANDLES)(0L, 0L, 0L, &count, &handles);
  for (word i = 0; i < count; i++) BOOT(CONNECT)(handles[i], 0L, 0L, 1L);
}

static unsigned count_in_variable(word *system) {
  guid vendor = {0xca140000, 0, 0, {0}};
  unsigned short name[] = {'B', 0};
  unsigned boots = 0;
  word size = sizeof boots;
  RUNTIME(GET_VARIABLE)(name, &vendor, 0L, &size, &boots);
  boots++;
  RUNTIME(SET_VARIABLE)(name, &vendor, 7L /* non-volatile */, sizeof boots, &boots);
  return boots;
}

/* a command of the owner, with an empty password, for the NV index 0x01500000 (TPM 2.0 Library, part 3, chapter 31) */
static int submit(word *tpm, unsigned code, int names_index, const unsigned char *rest, int length, unsigned char *reply) {
  unsigned words[] = {code, 0x40000001, 0x01500000, 9, 0x40000009};
  unsigned char command[64];
  int size = 6;
  for (int i = 0; i < 5; i++)
    for (int shift = 24; shift >= 0 && (i != 2 || names_index); shift -= 8) command[size++] = words[i] >> shift;
  for (int i = 0; i < 5 + length; i++) command[size++] = i < 5 ? 0 : rest[i - 5];
  command[0] = 0x80, command[1] = 2, command[2] = command[3] = command[4] = 0, command[5] = size;
  return !((function)tpm[3])(tpm, (word)size, command, 64L, reply) && !reply[8] && !reply[9];
}

/* 0 without a TPM, or if it has not stored the count */
static unsigned count_in_tpm(word *system) {
  guid tcg2 = {0x607f766c, 0x7455, 0x42be, {0x93, 0x0b, 0xe4, 0xd7, 0x6d, 0xb2, 0x72, 0x0f}};
  word count, **tpms = interfaces(system, &tcg2, &count);
  /* one byte, which the owner may read and write */
  unsigned char define[] = {0, 0, 0, 14, 0x01, 0x50, 0, 0, 0, 0x0b, 0, 2, 0, 2, 0, 0, 0, 1};
  unsigned char read[] = {0, 1, 0, 0}, write[] = {0, 1, 1, 0, 0}, reply[64];
  if (!count) return 0;
  submit(tpms[0], 0x12a, 0, define, sizeof define, reply);
  if (submit(tpms[0], 0x14e, 1, read, sizeof read, reply)) write[2] = reply[16] + 1;
  return submit(tpms[0], 0x137, 1, write, sizeof write, reply) ? write[2] : 0;
}

static void count_on_disks(word *system, unsigned in_variable, unsigned in_tpm) {
  guid block_io = {0x964e5b21, 0x6459, 0x11d2, {0x8e, 0x39, 0x00, 0xa0, 0xc9, 0x69, 0x72, 0x3b}};
  word count, **disks = interfaces(system, &block_io, &count);
  for (word i = 0; i < count; i++) {
    word *disk = disks[i];
    unsigned char *media = (unsigned char *)disk[1];
    unsigned sector[128];
    word id = *(unsigned *)media;
    if (media[6] /* a partition */ || media[7] /* read-only */) continue;
    if (((function)disk[3])(disk, id, 1L, sizeof sector, sector)) continue;
    sector[0]++;
    sector[1] = in_variable;
    sector[2] = in_tpm;
    ((function)disk[4])(disk, id, 1L, sizeof sector, sector);
    ((function)disk[5])(disk);
  }
}

static void send_frames(word *system) {
  guid simple_network = {0xa19832b9, 0xac25, 0x11d3, {0x9a, 0x2d, 0x00, 0x90, 0x27, 0x3f, 0xc1, 0x4d}};
  word count, **nics = interfaces(system, &simple_network, &count);
  for (word i = 0; i < count; i++) {
    word *nic = nics[i];
    unsigned char frame[60] = {0}, broadcast[32] = {255, 255, 255, 255, 255, 255};
    unsigned short experimental = 0x88b5;
    ((function)nic[1])(nic);
    ((function)nic[3])(nic, 0L, 0L);
    ((function)nic[12])(nic, 14L, sizeof frame, frame, 0L, broadcast, &experimental);
  }
}

/* OVMF puts the power management registers of q35 at 0x600; bit 8 is the power button (ACPI, 4.8.3.1) */
static void await_power_button(word *system) {
  word timer, index;
  unsigned short events;
  BOOT(SET_WATCHDOG)(0L, 0L, 0L, 0L);
  BOOT(CREATE_EVENT)(0x80000000L, 0L, 0L, 0L, &timer);
  BOOT(SET_TIMER)(timer, 1L, 5000000L);
  __asm__ volatile("outw %0, %1" : : "a"((unsigned short)0x100), "d"((unsigned short)0x602));
  do {
    BOOT(WAIT_FOR_EVENT)(1L, &timer, &index);
    __asm__ volatile("inw %1, %0" : "=a"(events) : "d"((unsigned short)0x600));
  } while (!(events & 0x100));
}

word __attribute__((ms_abi)) start(word image, word *system) {
  connect_all(system);
  send_frames(system);
  count_on_disks(system, count_in_variable(system), count_in_tpm(system));
  await_power_button(system);
  return RUNTIME(RESET_SYSTEM)(2L /* shut down */, 0L, 0L, 0L);
}
