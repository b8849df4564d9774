# For the scripts that write a C++ file OUTPUT.

# Compresses the file. Appends the code that puts the result into the program to the variable
# `definitions`, and sets `packed` to the initializer of a string_view of it.
function(embed_compressed symbol file)
  set(compressed ${OUTPUT}.${symbol}.gz)
  execute_process(COMMAND gzip -9nc ${file} OUTPUT_FILE ${compressed} COMMAND_ERROR_IS_FATAL ANY)
  file(SIZE ${compressed} size)
  # Global, because the linker for ARM64 gives local symbols of one section the same address in the GOT.
  set(definitions "${definitions}asm(R\"(
.section .rodata
.globl ${symbol}
${symbol}: .incbin \"${compressed}\"
.previous
)\");
extern \"C\" const char ${symbol}[];
" PARENT_SCOPE)
  set(packed "{${symbol}, ${size}}" PARENT_SCOPE)
endfunction()
