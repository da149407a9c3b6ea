using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace ClusterPanel.Infrastructure.Persistence.Migrations.Postgres
{
    /// <inheritdoc />
    public partial class TokenPermission : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "ManagesAccounts",
                table: "ApiTokens",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            // DatabaseStart leaves the note in a database whose tokens could manage accounts until now.
            migrationBuilder.Sql(
                """
                UPDATE "ApiTokens" SET "ManagesAccounts" = TRUE
                WHERE "UserId" IN (SELECT "UserId" FROM "AspNetUserRoles" WHERE "RoleId" = 'Administrator')
                  AND EXISTS (SELECT 1 FROM "Settings" WHERE "Key" = 'tokens-managed-accounts');
                DELETE FROM "Settings" WHERE "Key" = 'tokens-managed-accounts';
                """);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "ManagesAccounts",
                table: "ApiTokens");
        }
    }
}
