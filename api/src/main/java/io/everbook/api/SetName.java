package io.everbook.api;

import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.SetNameEncoder;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;

/**
 * Names an asset, instrument, participant, account or calendar (NAM-1). {@link NameSyntax} checks a name.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the
 * MARKET_OPS or SYSTEM role.
 */
public final class SetName extends Command<SetName> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetNameEncoder encoder = new SetNameEncoder();
    private NameKind kind = NameKind.NULL_VAL;
    private int id;
    private byte[] name = new byte[SetNameEncoder.nameLength()];

    /** Creates the command with every field at its default. */
    public SetName() {
    }

    /**
     * Sets the kind of object.
     *
     * @param kind the kind.
     * @return this.
     */
    public SetName kind(final NameKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Sets the object.
     *
     * @param id its id, also if it is an instrument.
     * @return this.
     */
    public SetName id(final int id) {
        this.id = id;
        return this;
    }

    /**
     * Sets the name.
     *
     * @param name at most 40 bytes of UTF-8, or empty, the default, to remove the name. Accents are composed (NFC).
     * @return this.
     */
    public SetName name(final String name) {
        if (name.chars().anyMatch(code -> code < ' ') || !StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
            throw new EverbookException("a name must consist of printable characters");
        }
        this.name =
            FieldText.utf8("a name", Normalizer.normalize(name, Normalizer.Form.NFC), SetNameEncoder.nameLength());
        return this;
    }

    @Override
    public int templateId() {
        return SetNameEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetNameEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).id(id).kind(kind).putName(name, 0);
    }

    @Override
    SetName self() {
        return this;
    }
}
