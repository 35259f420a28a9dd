// The QuickFIX C++ client of "everbook verify --scenario fix-failover". Its argument is a QuickFIX settings file.
//
// Standard input:   SESSION MSGTYPE tag=value|tag=value   sends a message; with MsgType A, alters the next Logon
// Standard output:  SESSION IN|OUT MESSAGE                a message delivered, or a session-level message sent
//
// The program exits when its input ends.
#include <quickfix/Application.h>
#include <quickfix/FileLog.h>
#include <quickfix/FileStore.h>
#include <quickfix/Session.h>
#include <quickfix/SocketInitiator.h>

#include <cstdlib>
#include <iostream>
#include <map>
#include <mutex>
#include <sstream>
#include <string>

namespace {

void setFields(FIX::Message& message, const std::string& fields) {
    std::istringstream stream(fields);
    for (std::string field; std::getline(stream, field, '|');) {
        const int tag = std::stoi(field);
        const std::string value = field.substr(field.find('=') + 1);
        if (FIX::Message::isHeaderField(tag)) {
            message.getHeader().setField(tag, value);
        } else {
            message.setField(tag, value);
        }
    }
}

class Client : public FIX::NullApplication {
public:
    explicit Client(const FIX::SessionSettings& settings) : settings(settings) {}

    void alterNextLogon(const FIX::SessionID& session, const std::string& fields) {
        const std::lock_guard<std::mutex> guard(mutex);
        nextLogons[session] = fields;
    }

private:
    void toAdmin(FIX::Message& message, const FIX::SessionID& session) override {
        if (message.getHeader().getField(FIX::FIELD::MsgType) == "A") {
            const std::lock_guard<std::mutex> guard(mutex);
            setFields(message, settings.get(session).getString("LogonFields"));
            setFields(message, nextLogons[session]);
            nextLogons.erase(session);
        }
        print(session, "OUT", message);
    }

    void fromAdmin(const FIX::Message& message, const FIX::SessionID& session) noexcept override {
        print(session, "IN", message);
    }

    void fromApp(const FIX::Message& message, const FIX::SessionID& session) noexcept override {
        print(session, "IN", message);
    }

    void print(const FIX::SessionID& session, const char* direction, const FIX::Message& message) {
        const std::lock_guard<std::mutex> guard(mutex);
        std::cout << session << ' ' << direction << ' ' << message.toString() << std::endl;
    }

    const FIX::SessionSettings& settings;
    std::map<FIX::SessionID, std::string> nextLogons;
    std::mutex mutex;
};

}  // namespace

int main(int, char** arguments) {
    const FIX::SessionSettings settings(arguments[1]);
    Client client(settings);
    FIX::FileStoreFactory store(settings);
    FIX::FileLogFactory log(settings);
    FIX::SocketInitiator initiator(client, store, settings, log);
    std::cin.tie(nullptr);
    initiator.start();

    FIX::SessionID session;
    for (std::string type, fields; std::cin >> session >> type >> fields;) {
        if (type == "A") {
            client.alterNextLogon(session, fields);
        } else {
            FIX::Message message;
            setFields(message, "35=" + type + "|" + fields);
            FIX::Session::sendToTarget(message, session);
        }
    }
    std::_Exit(0);
}
