using System.Net;
using System.Reflection;
using System.Text.Json;

namespace ClusterPanel.Core.Hosts;

/// <summary>What the panel says about hosts and credentials. A member's name is its key and stays when the text changes.</summary>
internal static class HostsMessages
{
    private static readonly MessageCatalog Texts = new(nameof(HostsMessages));

    private const int ShownAddresses = 3;

    public static Message CredentialNameInvalid(int max) => Texts.Get([max]);

    public static Message CredentialUserInvalid => Texts.Get();

    public static Message CredentialKindInvalid(IEnumerable<string> kinds) => Texts.Get([ListMessages.Or(kinds)]);

    public static Message SecretTooLong(int max) => Texts.Get([max]);

    public static Message PasswordInvalid => Texts.Get();
    public static Message PrivateKeyMissing => Texts.Get();
    public static Message PassphraseInvalid => Texts.Get();
    public static Message SudoPasswordInvalid => Texts.Get();

    public static Message ScopeTooLong(int max) => Texts.Get([max]);

    public static Message ScopePlaceInvalid(string place) => Texts.Get([InputText.Shown(place)]);

    public static Message ScopeWidened(string place) => Texts.Get([place]);

    public static Message CredentialSummary(Credential credential)
    {
        var sudo = credential.HasSudoPassword ? Texts.Variant("Sudo") : "";
        var hosts = credential.Scope is { } scope
            ? Texts.Variant("Scope", [scope.Text.Length > 0 ? scope.Text : Texts.Variant("NoHosts")])
            : "";
        return Texts.Get([credential.Name, credential.User, Secret(credential), sudo, hosts]);
    }

    public static Message CredentialSummaryWithNewSecrets(Credential credential) => Texts.Get([CredentialSummary(credential)]);

    public static Message CredentialMissing => Texts.Get();

    public static Message HostsOutsideScope(Credential credential, IReadOnlyList<(string Address, int Port)> hosts) =>
        Texts.Get([OutsideScope(credential, hosts), Secret(credential), These(hosts)]);

    public static Message HostsOutsideScopeOfPanelKey(Credential credential, IReadOnlyList<(string Address, int Port)> hosts) =>
        Texts.Get([OutsideScope(credential, hosts), These(hosts)]);

    private static Message These(IReadOnlyList<(string Address, int Port)> hosts) =>
        hosts.Count == 1 ? Texts.Variant("One") : Texts.Variant("Several");

    private static Message OutsideScope(Credential credential, IReadOnlyList<(string Address, int Port)> hosts)
    {
        var shownAddresses = Message.Join(
            ", ",
            hosts.Take(ShownAddresses).Select(h => h.Port == 22 ? h.Address : Texts.Variant("Host", [h.Address, h.Port]))
        );
        var omittedAddresses = hosts.Count > ShownAddresses ? Texts.Variant("More", [hosts.Count - ShownAddresses]) : "";
        var currentScope = credential.Scope is { Text.Length: > 0 } scope
            ? Texts.Variant("Limited", [InputText.Shown(scope.Text)])
            : Texts.Variant("NoHosts");
        return Texts.Get([credential.Name, currentScope, shownAddresses, omittedAddresses]);
    }

    private static Message Secret(Credential credential) =>
        credential.Kind == CredentialKind.Password ? Texts.Variant("Password") : Texts.Variant("PrivateKey");

    public static Message PasswordWrong => Texts.Get();
    public static Message PrivateKeyWrong => Texts.Get();
    public static Message SudoPasswordWrong => Texts.Get();
    public static Message HostListEmpty => Texts.Get();

    public static Message HostListTooLong(int max) => Texts.Get([max]);

    public static Message HostCountInvalid(int max) => Texts.Get([max]);

    public static Message LineInvalid(int line, Message problem) => Texts.Get([line, problem]);

    public static Message LineNotPlain => Texts.Get();
    public static Message LineIncomplete => Texts.Get();
    public static Message LineTooLong => Texts.Get();
    public static Message LineQuotationOpen => Texts.Get();

    public static Message LineHasTwoAddresses(string first, string second) => Texts.Get([InputText.Shown(first), InputText.Shown(second)]);

    public static Message LinePortInvalid(string endpoint) => Texts.Get([InputText.Shown(endpoint)]);

    public static Message NameRepeated(NewHost host, int line) => Texts.Get([host.Name, line]);

    public static Message AddressRepeated(NewHost host, int line) => Texts.Get([host.Address, line]);

    public static Message HostExists(Host host) => Texts.Get([host.Name, host.Endpoint]);

    public static Message ScanInvalid => Texts.Get();
    public static Message ScanNotPrivate => Texts.Get();

    public static Message ScanTooLarge(int shortestPrefix) => Texts.Get([shortestPrefix]);

    public static Message RangeEndInvalid(string range) => Texts.Get([InputText.Shown(range)]);

    public static Message RangeReversed(string range) => Texts.Get([InputText.Shown(range)]);

    public static Message RangeTooLong(string range, long count, int max) => Texts.Get([InputText.Shown(range), count, max]);

    public static Message RangeHasTooManyNumbers(string range, long count, int max) => Texts.Get([InputText.Shown(range), count, max]);

    public static Message RangesDiffer(int names, int addresses) => Texts.Get([names, addresses]);

    public static Message HostNameInvalid(string name) => Texts.Get([InputText.Shown(name)]);

    public static Message HostAddressInvalid(string address) => Texts.Get([InputText.Shown(address)]);

    public static Message HostPortInvalid => Texts.Get();

    public static Message HostUserInvalid(string user) => Texts.Get([InputText.Shown(user)]);

    public static Message HostsAdded(IEnumerable<Host> hosts, Credential credential) =>
        Message.Join(", ", hosts.Select(h => Texts.Variant("Host", [h.Name, h.Endpoint, credential.Name])));

    public static Message HostConnection(Host host, Credential? credential, IReadOnlyList<Host> inventory)
    {
        var bastion = inventory.FirstOrDefault(h => h.Id == host.BastionId);
        return Texts.Get([
            host.User is null ? "" : $"{host.User}@",
            host.Endpoint,
            credential?.Name,
            bastion is null ? "" : Texts.Variant("Bastion", [bastion.Name]),
        ]);
    }

    public static Message BastionMissing => Texts.Get();

    public static Message BastionIndirect(Host bastion) => Texts.Get([bastion.Name]);

    public static Message BastionOfOthers(Host host, Host other) => Texts.Get([host.Name, other.Name]);

    public static Message BastionMoved(Host host, Host other) => Texts.Get([host.Name, other.Name]);

    public static Message BastionNotUsed(Credential credential) => Texts.Get([NewBastion(credential), Secret(credential)]);

    public static Message BastionNotUsedByPanelKey(Credential credential) => Texts.Get([NewBastion(credential)]);

    private static Message NewBastion(Credential credential) => Texts.Get([credential.Name]);

    public static Message LabelInvalid(string label, int max) => Texts.Get([InputText.Shown(label), max]);

    public static Message TooManyLabels(int max) => Texts.Get([max]);

    public static Message ChoiceEmpty => Texts.Get();
    public static Message ChoiceNotPlain => Texts.Get();

    public static Message ChoiceTooLong(int max) => Texts.Get([max]);

    public static Message HostRemoved => Texts.Get();

    public static Message EditLocksOut(string host, IEnumerable<string> clusters, Message reason) => Texts.Get([host, clusters, reason]);

    public static Message CredentialLocksOut(string host, IEnumerable<string> clusters, Message reason) =>
        Texts.Get([host, clusters, reason]);

    public static Message FingerprintOutdated(Host host) => Texts.Get([host.Name]);

    public static Message OtherKeyApproved(Host host, HostKey approved) => Texts.Get([host.Name, approved.Fingerprint]);

    public static Message ApprovingChangedKey => Texts.Get();
    public static Message KnownHostsEmpty => Texts.Get();

    public static Message KnownHostsTooLong(int max) => Texts.Get([max]);

    public static Message KnownHostMissing(Host host) => Texts.Get([host.Endpoint]);

    public static Message KnownHostRevoked(Host host, HostKey seen) => Texts.Get([host.Name, seen]);

    public static Message KnownHostDiffers(Host host, HostKey seen) => Texts.Get([host.Name, seen]);

    public static Message HostKeyChanged(string hostName, HostKey trusted, HostKey seen) => Texts.Get([hostName, trusted, seen]);

    public static Message ForwardingForbidden(string hostName) => Texts.Get([hostName]);

    public static Message CommandFailed(Message command, int exitCode, string hostName, Message? reason) =>
        Texts.Get([command, exitCode, hostName, reason is null ? "" : ": " + reason]);

    public static Message NoOutput => Texts.Get();

    public static Message CommandInterrupted(Message command, string hostName, Message why) => Texts.Get([command, hostName, why]);

    public static Message ReadFacts => Texts.Get();
    public static Message Facts => Texts.Get();
    public static Message TimeTooLate => Texts.Get();

    public static Message AnswerInvalid(Message what, string hostName, Message why) => Texts.Get([what, hostName, why]);

    public static Message AnswerMalformed => Texts.Get();

    public static Message AnswerTooLong(int max) => Texts.Get([max]);

    public static Message AnswerHasTooManyLines(int max) => Texts.Get([max]);

    public static Message AnswerLineTooLong(int max) => Texts.Get([max]);

    public static Message FieldMissing(Message field) => Texts.Get([field]);

    public static Message FieldTooLong(Message field, int max) => Texts.Get([field, max]);

    public static Message FieldNotPlain(Message field) => Texts.Get([field]);

    public static Message FieldHasTooManyItems(Message field, int max) => Texts.Get([field, max]);

    // Int128 contains every long and every ulong.
    public static Message FieldOutOfRange(Message field, Int128 min, Int128 max) => Texts.Get([field, min, max]);

    public static Message FieldHasOtherType(Message field, JsonValueKind expected)
    {
        var type = expected switch
        {
            JsonValueKind.Object => Texts.Variant("Object"),
            JsonValueKind.Array => Texts.Variant("List"),
            JsonValueKind.String => Texts.Variant("Text"),
            _ => Texts.Variant("Boolean"),
        };
        return Texts.Get([field, type]);
    }

    public static Message JsonInvalid => Texts.Get();
    public static Message JsonRoot => Texts.Get();

    public static Message JsonItem(Message list) => Texts.Get([list]);

    public static Message YamlTooDeep => Texts.Get();
    public static Message ArchiveTooLarge => Texts.Get();
    public static Message ArchiveIncomplete => Texts.Get();
    public static Message ArchiveSizeWrong => Texts.Get();
    public static Message ArchiveHasTooManyEntries => Texts.Get();

    public static Message ScriptMissing(string script, Assembly assembly) => Texts.Get([script, assembly.GetName().Name]);

    public static Message ScriptArgumentMissing(string script, string argument) => Texts.Get([script, argument]);

    public static Message ScriptArgumentUnknown(string script, string argument) => Texts.Get([script, argument]);

    // Parts of the audit log's entries.
    public static Message AuditedHost(Host host) => Texts.Get([host.Name]);

    public static Message AuditedHosts(IEnumerable<Host> hosts) => Texts.Get([hosts.Select(h => h.Name)]);

    public static Message AuditedCredential(Credential credential) => Texts.Get([credential.Name]);

    public static Message AuditedNetwork(IPNetwork network, int port) => Texts.Get([network, port]);

    public static Message KeyFromKnownHosts(HostKey key) => Texts.Get([key.Fingerprint]);

    public static Message EntryFieldInvalid(FieldError error) => Texts.Get([error.Message]);

    public static Message ChoiceRangeInvalid(Message why) => Texts.Get([why]);
}
