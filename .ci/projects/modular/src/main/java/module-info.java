module venue {
    requires io.everbook.api;
    requires io.everbook.engine;
    requires io.everbook.gateway;
    requires io.everbook.site;
    requires org.agrona;

    provides io.everbook.api.PolicyProvider with venue.FlatFee;
}
