#include "textflag.h"

// Each function does what the loop of its caller in kernels.go does. Y7 holds the argument
// states. A plane takes 32 bytes, and a number has 12 planes, of which the last is the sign.

// STATES reads one word at a time, because a wider load would wait for the caller's stores.
#define STATES(a, b, c, d) VMOVQ a, X7; VPINSRQ $1, b, X7, X7; VMOVQ c, X6; VPINSRQ $1, d, X6, X6; VINSERTI128 $1, X6, Y7, Y7
#define BELOW_SIGN(F) F(0); F(1); F(2); F(3); F(4); F(5); F(6); F(7); F(8); F(9); F(10)
#define ALL_BITS(F) BELOW_SIGN(F); F(11)
#define DONE VZEROUPPER; RET

// Y2 spreads one state's bit over a plane. Y0 collects the states that differ from that state,
// and X1 its value, in the top bits so that a shift extends the sign.
#define VALUE(i) \
	VPBROADCASTQ (32*i)(SI), Y2; VPSLLQ X3, Y2, Y2; VPCMPGTQ Y2, Y4, Y2; VPXOR (32*i)(DI), Y2, Y5; VPOR Y5, Y0, Y0; \
	VPSRLQ       $63, X2, X2; VPSLLQ $(52+i), X2, X2; VPOR X2, X1, X1
TEXT ·valueAVX2(SB), NOSPLIT, $0-96
	MOVQ    n+0(FP), DI
	MOVQ    word+8(FP), SI
	VMOVQ   fromTop+16(FP), X3
	STATES(states_a+24(FP), states_b+32(FP), states_c+40(FP), states_d+48(FP))
	LEAQ    (DI)(SI*8), SI
	VPXOR   Y0, Y0, Y0
	VPXOR   Y1, Y1, Y1
	VPXOR   Y4, Y4, Y4
	ALL_BITS(VALUE)
	VMOVQ   X1, AX
	SARQ    $52, AX
	MOVQ    AX, k+56(FP)
	VPANDN  Y7, Y0, Y0
	VMOVDQU Y0, where+64(FP)
	DONE

TEXT ·assignAVX2(SB), NOSPLIT, $0-56
	MOVQ dst+0(FP), DI
	MOVQ src+8(FP), SI
	MOVQ count+16(FP), CX
	STATES(states_a+24(FP), states_b+32(FP), states_c+40(FP), states_d+48(FP))
	SHLQ $5, CX
	JZ   done
loop:
	VPAND   -32(SI)(CX*1), Y7, Y0
	VPANDN  -32(DI)(CX*1), Y7, Y1
	VPOR    Y0, Y1, Y0
	VMOVDQU Y0, -32(DI)(CX*1)
	SUBQ    $32, CX
	JNZ     loop
done:
	DONE

TEXT ·allZeroAVX2(SB), NOSPLIT, $0-80
	MOVQ  planes+0(FP), SI
	MOVQ  count+8(FP), CX
	STATES(states_a+16(FP), states_b+24(FP), states_c+32(FP), states_d+40(FP))
	VPXOR Y0, Y0, Y0
	SHLQ  $5, CX
	JZ    done
loop:
	VPOR -32(SI)(CX*1), Y0, Y0
	SUBQ $32, CX
	JNZ  loop
done:
	VPANDN  Y7, Y0, Y0
	VMOVDQU Y0, ret+48(FP)
	DONE

#define CLEAR(i) VMOVDQU Y0, (32*i)(DI)
TEXT ·widenAVX2(SB), NOSPLIT, $0-24
	MOVQ  n+0(FP), DI
	MOVQ  src+8(FP), SI
	MOVQ  count+16(FP), CX
	VPXOR Y0, Y0, Y0
	ALL_BITS(CLEAR)
	SHLQ  $5, CX
	JZ    done
loop:
	VMOVDQU -32(SI)(CX*1), Y0
	VMOVDQU Y0, -32(DI)(CX*1)
	SUBQ    $32, CX
	JNZ     loop
done:
	DONE

#define DIFFER(i) VMOVDQU (32*i)(SI), Y1; VPXOR (32*i)(DI), Y1, Y2
#define EQUAL(i) DIFFER(i); VPOR Y2, Y0, Y0
TEXT ·equalAVX2(SB), NOSPLIT, $0-80
	MOVQ    n+0(FP), DI
	MOVQ    m+8(FP), SI
	STATES(states_a+16(FP), states_b+24(FP), states_c+32(FP), states_d+40(FP))
	VPXOR   Y0, Y0, Y0
	ALL_BITS(EQUAL)
	VPANDN  Y7, Y0, Y0
	VMOVDQU Y0, ret+48(FP)
	DONE

// Y0 has the states in which n is less so far. Where the bits differ (Y2), Y1 replaces it.
#define DECIDE VPANDN Y0, Y2, Y0; VPOR Y1, Y0, Y0
#define LESS(i) DIFFER(i); VPAND Y2, Y1, Y1; DECIDE
TEXT ·lessAVX2(SB), NOSPLIT, $0-80
	MOVQ    n+0(FP), DI
	MOVQ    m+8(FP), SI
	STATES(states_a+16(FP), states_b+24(FP), states_c+32(FP), states_d+40(FP))
	VPXOR   Y0, Y0, Y0
	BELOW_SIGN(LESS)
	DIFFER(11)
	VPANDN  Y2, Y1, Y1
	DECIDE
	VPAND   Y7, Y0, Y0
	VMOVDQU Y0, ret+48(FP)
	DONE

// Y0 is the carry. Y8, Y9 and Y10 collect the low bits of x, y and the sum, whose last bits are in Y1, Y2 and Y4.
#define SUM(i) \
	VMOVDQU (32*i)(SI), Y1; VMOVDQU (32*i)(DX), Y2; VPXOR Y1, Y2, Y3; VPXOR Y3, Y0, Y4; \
	VPAND   Y3, Y0, Y0; VPAND Y1, Y2, Y3; VPOR Y3, Y0, Y0; \
	VPAND   Y4, Y7, Y3; VPANDN (32*i)(DI), Y7, Y5; VPOR Y3, Y5, Y3; VMOVDQU Y3, (32*i)(DI)
#define ADD(i) SUM(i); VPOR Y1, Y8, Y8; VPOR Y2, Y9, Y9; VPOR Y4, Y10, Y10
#define UNDEFINED(low, sign) VPANDN sign, low, low; VPOR low, Y0, Y0
TEXT ·addAVX2(SB), NOSPLIT, $0-88
	MOVQ    n+0(FP), DI
	MOVQ    x+8(FP), SI
	MOVQ    y+16(FP), DX
	STATES(states_a+24(FP), states_b+32(FP), states_c+40(FP), states_d+48(FP))
	VPXOR   Y0, Y0, Y0
	VPXOR   Y8, Y8, Y8
	VPXOR   Y9, Y9, Y9
	VPXOR   Y10, Y10, Y10
	BELOW_SIGN(ADD)

	// The sum overflows if the carries into and out of the sign differ.
	VMOVDQA Y0, Y6
	SUM(11)
	VPXOR   Y6, Y0, Y0
	UNDEFINED(Y8, Y1)
	UNDEFINED(Y9, Y2)
	UNDEFINED(Y10, Y4)
	VPAND   Y7, Y0, Y0
	VMOVDQU Y0, ret+56(FP)
	DONE

// Eight planes fit in the registers, which is enough for three of the six rounds of swaps. So
// the first loop swaps blocks of 32, 16 and 8 bits, and the second blocks of 4, 2 and 1.
#define SWAP(p, q, size, mask) VPSRLQ $size, p, Y8; VPXOR q, Y8, Y8; VPAND mask, Y8, Y8; VPXOR Y8, q, q; VPSLLQ $size, Y8, Y8; VPXOR Y8, p, p
#define SWAP_EIGHT(s) \
	SWAP(Y0, Y4, (4*s), Y13); SWAP(Y1, Y5, (4*s), Y13); SWAP(Y2, Y6, (4*s), Y13); SWAP(Y3, Y7, (4*s), Y13); \
	SWAP(Y0, Y2, (2*s), Y12); SWAP(Y1, Y3, (2*s), Y12); SWAP(Y4, Y6, (2*s), Y12); SWAP(Y5, Y7, (2*s), Y12); \
	SWAP(Y0, Y1, s, Y11); SWAP(Y2, Y3, s, Y11); SWAP(Y4, Y5, s, Y11); SWAP(Y6, Y7, s, Y11)
#define EIGHT(F) F(0, Y0); F(1, Y1); F(2, Y2); F(3, Y3); F(4, Y4); F(5, Y5); F(6, Y6); F(7, Y7)
#define MASK(value, to) MOVQ $value, AX; VMOVQ AX, X8; VPBROADCASTQ X8, to
#define GATHER(i, y) \
	VMOVQ (64*i)(SI), X8; VMOVHPD (64*i+512)(SI), X8, X8; VMOVQ (64*i+1024)(SI), X9; VMOVHPD (64*i+1536)(SI), X9, X9; VINSERTI128 $1, X9, Y8, y
#define SCATTER(i, y) VMOVDQU y, (256*i)(DX)
#define READ(i, y) VMOVDQU (32*i)(DI), y
#define WRITE(i, y) VMOVDQU y, (32*i)(DI)
TEXT ·transposeAVX2(SB), NOSPLIT, $0-16
	MOVQ c+0(FP), SI
	MOVQ planes+8(FP), DI
	MOVQ DI, DX
	MASK(0x00000000ffffffff, Y13)
	MASK(0x0000ffff0000ffff, Y12)
	MASK(0x00ff00ff00ff00ff, Y11)
	MOVL $8, CX
bytes:
	EIGHT(GATHER)
	SWAP_EIGHT(8)
	EIGHT(SCATTER)
	ADDQ $8, SI
	ADDQ $32, DX
	DECL CX
	JNZ  bytes
	MASK(0x0f0f0f0f0f0f0f0f, Y13)
	MASK(0x3333333333333333, Y12)
	MASK(0x5555555555555555, Y11)
	MOVL $8, CX
bits:
	EIGHT(READ)
	SWAP_EIGHT(1)
	EIGHT(WRITE)
	ADDQ $256, DI
	DECL CX
	JNZ  bits
	DONE
