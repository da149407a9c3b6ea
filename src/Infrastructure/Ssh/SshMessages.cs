using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Ssh;

internal static class SshMessages
{
    private static readonly MessageCatalog Texts = new(nameof(SshMessages));

    public static Message CheckRootAccess => Texts.Get();

    public static Message NoSessionAllowed(string hostName, string user) => Texts.Get([hostName, user]);

    public static Message CommandNotStarted(string hostName, Message summary) => Texts.Get([hostName, summary]);

    public static Message CommandNotStartedInTime(Message summary, string hostName, Message timeout) =>
        Texts.Get([summary, hostName, timeout]);

    public static Message CommandTimedOut(Message summary, string hostName, Message timeout) => Texts.Get([summary, hostName, timeout]);

    public static Message Within(Message dialTimeout) => Texts.Get([dialTimeout]);

    public static Message NoFirstCommand(Message within) => Texts.Get([within]);

    public static Message ShellHangs(Message within) => Texts.Get([within]);

    public static Message LoginHangs(string host, string user, Message cause) => Texts.Get([host, user, cause]);

    public static Message Minutes(double minutes) => Texts.Get([minutes]);

    public static Message Seconds(double seconds) => Texts.Get([seconds]);

    public static Message Milliseconds(double milliseconds) => Texts.Get([milliseconds]);

    public static Message OutputOf(Message summary) => Texts.Get([summary]);

    public static Message OutputTooLarge(int mebibytes) => Texts.Get([mebibytes]);

    public static Message NoOutput => Texts.Get();

    public static Message SudoMissing(Message works) => Texts.Get([works]);

    public static Message SudoPasswordWrong(Message works, string credentialName) => Texts.Get([works, credentialName]);

    public static Message SudoPasswordMissing(Message works, string credentialName) => Texts.Get([works, credentialName]);

    public static Message SudoForbidden(Message works, string user, Message last) => Texts.Get([works, user, last]);

    public static Message SudoNeedsTerminal(Message works, string user) => Texts.Get([works, user]);

    public static Message NoRootAccess(Message works, Message last) => Texts.Get([works, last]);

    public static Message OnlySftp(Message works, string user) => Texts.Get([works, user]);

    public static Message ShellStartsProgram => Texts.Get();
    public static Message ShellEnds => Texts.Get();

    public static Message ShellOutput(string last) => Texts.Get([last]);

    public static Message ForcedCommand => Texts.Get();

    public static Message ShellRunsNoCommands(Message works, Message action, Message quote, string user, Message output) =>
        Texts.Get([works, action, quote, user, output]);

    public static Message LoginWorks(string user, string hostName) => Texts.Get([user, hostName]);

    public static Message AlsoInCredential => Texts.Get();

    public static Message PasswordExpired(Message alsoHere) => Texts.Get([alsoHere]);

    public static Message AccountLocked => Texts.Get();
    public static Message AccountExpired => Texts.Get();
    public static Message AccountDisabled => Texts.Get();
    public static Message PassphraseMissing => Texts.Get();
    public static Message KeyEncryptionUnsupported => Texts.Get();
    public static Message PassphraseWrong => Texts.Get();
    public static Message KeyKindUnsupported => Texts.Get();
    public static Message KeyDamaged => Texts.Get();

    public static Message NoHostKey(string endpoint) => Texts.Get([endpoint]);

    public static Message KeyUndecryptable(string credentialName) => Texts.Get([credentialName]);

    public static Message ConnectionRefused(string name, string endpoint) => Texts.Get([name, endpoint]);

    public static Message NameNotResolved(string endpoint, string name) => Texts.Get([endpoint, name]);

    public static Message NoRoute(string name, string endpoint) => Texts.Get([name, endpoint]);

    public static Message ConnectionTimedOut(string name, string endpoint, double seconds) => Texts.Get([name, endpoint, seconds]);

    public static Message NoCommonAlgorithm(string name, string endpoint, string reason) => Texts.Get([name, endpoint, reason]);

    public static Message ConnectionFailed(string name, string endpoint, string reason) => Texts.Get([name, endpoint, reason]);

    public static Message ServerBusy(string name, string endpoint, string firstLine) => Texts.Get([name, endpoint, firstLine]);

    public static Message ServerHangsUp(string name, string endpoint) => Texts.Get([name, endpoint]);

    public static Message NoSshServer(string endpoint, string name) => Texts.Get([endpoint, name]);

    public static Message Password => Texts.Get();
    public static Message PrivateKey => Texts.Get();

    public static Message OneTimeCodeRequired(string prompt) => Texts.Get([prompt]);

    public static Message SecondMethodMissing => Texts.Get();
    public static Message SecondMethodRefused => Texts.Get();

    public static Message MethodRefused(Message method) => Texts.Get([method]);

    public static Message CheckPassword => Texts.Get();
    public static Message CheckPublicKey => Texts.Get();

    public static Message LoginRefused(string hostName, string user, Message method, string credentialName, Message cause) =>
        Texts.Get([hostName, user, method, credentialName, cause]);

    public static Message AccountRefused(string hostName, string user, Message cause) => Texts.Get([hostName, user, cause]);

    public static Message HostStarting(string hostName, string user) => Texts.Get([hostName, user]);

    public static Message ClosedDuringLogin(string hostName, string user) => Texts.Get([hostName, user]);

    public static Message ConnectionLostInCommand(string name, Message summary) => Texts.Get([name, summary]);

    public static Message WhileCheckingForwarding => Texts.Get();

    public static Message WhileOpeningTunnel(string address, int port) => Texts.Get([address, port]);

    public static Message ConnectionLost(string host, Message when) => Texts.Get([host, when]);

    public static Message ConnectionClosed(string host) => Texts.Get([host]);

    public static Message CredentialRemoved(string host) => Texts.Get([host]);

    public static Message HostKeyNotApproved(string host) => Texts.Get([host]);

    public static Message BastionRemoved(string host) => Texts.Get([host]);

    public static Message BastionFailed(string host, string bastion, Message reason) => Texts.Get([host, bastion, reason]);

    public static Message ClosedAfterLogin(string hostName, string user, string cause) => Texts.Get([hostName, user, cause]);

    public static Message FailedBehindBastion(Message reason) => Texts.Get([reason]);

    public static Message BastionCannotConnect(string name, string endpoint) => Texts.Get([name, endpoint]);

    public static Message NoResponse(double seconds) => Texts.Get([seconds]);

    public static Message PackageFileMissing(string localPath) => Texts.Get([localPath]);

    public static Message Upload(string file) => Texts.Get([file]);

    public static Message CheckUpload(Message name) => Texts.Get([name]);

    public static Message FinishUpload(Message name) => Texts.Get([name]);

    public static Message UploadDamaged(string file, string hostName) => Texts.Get([file, hostName]);

    public static Message UploadStalled(string hostName, long leastBytes, string file, double seconds) =>
        Texts.Get([hostName, leastBytes, file, seconds]);

    public static Message UploadBusy(string file, string hostName) => Texts.Get([file, hostName]);

    public static Message DiskFull(string hostName, string file, long length) => Texts.Get([hostName, file, length]);

    public static Message DiskTooSmall(string hostName, long freeKiB, string remotePath, long needed) =>
        Texts.Get([hostName, freeKiB, remotePath, needed]);

    public static Message SendUpload(Message name) => Texts.Get([name]);
}
