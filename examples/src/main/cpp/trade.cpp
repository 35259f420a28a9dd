// Buys over a gateway's binary port on this host, and prints the book from its order-by-order feed.
// docs/integrate/binary.md explains the protocol and how to build this program.
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <openssl/pem.h>
#include <unistd.h>

#include <chrono>
#include <iostream>
#include <map>

#include "io_everbook_protocol/CommandRejected.h"
#include "io_everbook_protocol/CustomerLogon.h"
#include "io_everbook_protocol/FeedOrderAdded.h"
#include "io_everbook_protocol/FeedOrderReduced.h"
#include "io_everbook_protocol/FeedOrderRemoved.h"
#include "io_everbook_protocol/FeedPacket.h"
#include "io_everbook_protocol/FeedSnapshotPacket.h"
#include "io_everbook_protocol/FeedTrade.h"
#include "io_everbook_protocol/LogonAccepted.h"
#include "io_everbook_protocol/NewOrder.h"
#include "io_everbook_protocol/OrderAccepted.h"

using namespace io::everbook::protocol;

constexpr int INSTRUMENT = 1;
constexpr std::int64_t QUANTITY = 1000000;

static void require(bool holds, const std::string &otherwise) {
    if (!holds) throw std::runtime_error(otherwise);
}

// A blocking SoupBinTCP connection. A client that runs for longer must also send a heartbeat every second.
class Soup {
public:
    Soup(int port, int number) : fd(socket(AF_INET, SOCK_STREAM, 0)) {
        sockaddr_in address{AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
        const int on = 1;
        setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        require(connect(fd, reinterpret_cast<sockaddr *>(&address), sizeof address) == 0, "cannot connect");
        char login[47];
        snprintf(login, sizeof login, "%26s%20d", "", number);
        send('L', login);
    }

    ~Soup() { close(fd); }

    void send(char type, const std::string &payload) {
        const std::size_t length = 1 + payload.size();
        const std::string packet = std::string{char(length >> 8), char(length), type} + payload;
        require(write(fd, packet.data(), packet.size()) == ssize_t(packet.size()), "cannot send");
    }

    // Returns the payload of the next Sequenced Data packet.
    std::string next() {
        while (true) {
            const std::string length = read(2);
            const std::string packet = read(std::uint8_t(length[0]) << 8 | std::uint8_t(length[1]));
            require(packet[0] != '+', packet.substr(1));
            if (packet[0] == 'S') return packet.substr(1);
        }
    }

private:
    std::string read(std::size_t length) {
        std::string bytes(length, 0);
        require(recv(fd, bytes.data(), length, MSG_WAITALL) == ssize_t(length), "the gateway has closed the connection");
        return bytes;
    }

    const int fd;
};

// Wraps the message at an offset if it is of this type.
template <class Message>
static bool decode(Message &message, std::string &bytes, std::size_t at = 0) {
    const MessageHeader header(bytes.data(), at, bytes.size(), Message::sbeSchemaVersion());
    if (header.templateId() != Message::sbeTemplateId()) return false;
    message.wrapForDecode(bytes.data(), at + header.encodedLength(), header.blockLength(), header.version(), bytes.size());
    return true;
}

// Returns zeroed bytes for a message, as its padding requires.
template <class Message>
static std::string zeroed() {
    return std::string(Message::sbeBlockAndHeaderLength(), 0);
}

static std::string sign(const char *keyFile, const std::string &text) {
    BIO *file = BIO_new_file(keyFile, "r");
    EVP_PKEY *key = file ? PEM_read_bio_PrivateKey(file, nullptr, nullptr, nullptr) : nullptr;
    EVP_MD_CTX *context = EVP_MD_CTX_new();
    unsigned char signature[64], base64[89];
    std::size_t length = sizeof signature;
    const bool isSigned = key && EVP_DigestSignInit(context, nullptr, nullptr, nullptr, key) == 1
        && EVP_DigestSign(context, signature, &length, reinterpret_cast<const unsigned char *>(text.data()), text.size()) == 1;
    EVP_MD_CTX_free(context);
    EVP_PKEY_free(key);
    BIO_free(file);
    require(isSigned, std::string("cannot sign with the Ed25519 key in ") + keyFile);
    return std::string(base64, base64 + EVP_EncodeBlock(base64, signature, length));
}

static std::int64_t nowNs() {
    return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
}

static void logOn(Soup &line, int session, const char *keyFile) {
    const std::int64_t timeNs = nowNs();
    std::string bytes = zeroed<CustomerLogon>();
    CustomerLogon().wrapAndApplyHeader(bytes.data(), 0, bytes.size()).timeNs(timeNs).session(session)
        .putKeyName(std::string("api"))
        .putSignature(sign(keyFile, "binary " + std::to_string(session) + " " + std::to_string(timeNs)));
    line.send('U', bytes);
    for (LogonAccepted accepted; !decode(accepted, bytes = line.next());) continue;
}

// Enters an order, and returns the sequence of its record.
static std::int64_t buy(Soup &line, std::int64_t price) {
    std::string bytes = zeroed<NewOrder>();
    NewOrder order;
    order.wrapAndApplyHeader(bytes.data(), 0, bytes.size()).price(price).quantity(QUANTITY).side(Side::BUY)
        .orderType(OrderType::LIMIT).timeInForce(TimeInForce::GTC).header().instrument(INSTRUMENT);
    order.clientOrderId().low(nowNs());
    line.send('U', bytes);
    OrderAccepted accepted;
    for (CommandRejected rejected; !decode(accepted, bytes = line.next());) {
        if (decode(rejected, bytes)) throw std::runtime_error(Reason::c_str(rejected.reason()));
    }
    std::cout << "accepted as order " << accepted.orderId() << '\n';
    return accepted.header().sequence();
}

struct Order {
    Side::Value side;
    std::int64_t price, quantity;
};

// Applies the feed up to the end of a record, and prints its trades. The key is the display id.
static std::map<std::int64_t, Order> follow(Soup &feed, std::int64_t sequence) {
    std::map<std::int64_t, Order> book;
    for (bool isDone = false; !isDone;) {
        std::string bytes = feed.next();
        FeedPacket packet;
        FeedSnapshotPacket part;
        isDone = decode(packet, bytes) ? packet.sequence() >= sequence && packet.flags().endOfEvent()
            : decode(part, bytes) && part.sequence() >= sequence && part.index() + 1 == part.count();
        for (std::size_t at = 0; at < bytes.size();) {
            FeedOrderAdded added;
            FeedOrderReduced reduced;
            FeedOrderRemoved removed;
            FeedTrade trade;
            if (decode(added, bytes, at) && added.header().instrument() == INSTRUMENT) {
                book[added.displayId()] = {added.side(), added.price(), added.quantity()};
            } else if (decode(reduced, bytes, at) && reduced.header().instrument() == INSTRUMENT) {
                book[reduced.displayId()].quantity = reduced.quantity();
            } else if (decode(removed, bytes, at)) {
                book.erase(removed.displayId());
            } else if (decode(trade, bytes, at) && trade.header().instrument() == INSTRUMENT) {
                std::cout << "traded " << trade.quantity() << " at " << trade.price() << '\n';
            }
            at += MessageHeader::encodedLength() + MessageHeader(bytes.data(), at, bytes.size(), 0).blockLength();
        }
    }
    return book;
}

int main(int count, char **arguments) try {
    require(count == 6, "usage: trade ORDER_PORT FEED_PORT SESSION KEY_FILE PRICE");
    Soup feed(std::stoi(arguments[2]), 1);
    Soup line(std::stoi(arguments[1]), 0);
    logOn(line, std::stoi(arguments[3]), arguments[4]);
    for (const auto &[id, order] : follow(feed, buy(line, std::stoll(arguments[5])))) {
        std::cout << (order.side == Side::BUY ? "buy " : "sell ") << order.quantity << " at " << order.price << '\n';
    }
} catch (const std::exception &failure) {
    std::cerr << failure.what() << '\n';
    return 1;
}
